package io.election.spring.internal.actuator;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;

/**
 * The bean exists if Actuator serves our endpoint over HTTP. A configuration must not name {@link
 * EndpointExposure} itself, because Spring Boot 4.0.0 loads that class even without Actuator.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ConditionalOnAvailableEndpoint(endpoint = ElectionEndpoint.class, exposure = EndpointExposure.WEB)
public @interface ConditionalOnWebEndpoint {}
