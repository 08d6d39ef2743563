/** Classes that must lie outside Election's packages, as an application's do. */
@NullMarked
package org.acme;

import org.jspecify.annotations.NullMarked;
