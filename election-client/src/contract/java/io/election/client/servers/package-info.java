/** Real servers of others, which tests start on the loopback interface. */
package io.election.client.servers;
