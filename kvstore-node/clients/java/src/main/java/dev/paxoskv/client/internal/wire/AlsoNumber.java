package dev.paxoskv.client.internal.wire;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a string that a request may also give as a JSON integer, which stands for its digits. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface AlsoNumber {
    /** Whether the number may have a fraction or an exponent. {@code 120.0} then stands for "120". */
    boolean floating() default false;
}
