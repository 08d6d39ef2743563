/** What the last release promised, held against the present code: docs/reference/versions.md. */
package io.election.release;
