/** The same faults and measurements for every engine, on real processes and real servers. */
package io.election.engines;
