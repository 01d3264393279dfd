package dev.paxoskv.build;

import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.nativeimage.NativeImageAllowIncompleteClasspathBuildItem;

/**
 * The AWS SDK and MVStore refer to optional classes that are absent. GraalVM accepts that by default, but Quarkus makes it an
 * error unless a build step objects.
 */
@SuppressWarnings("deprecation") // Quarkus discourages it, and has no replacement
public final class OptionalClasses {
    @BuildStep
    NativeImageAllowIncompleteClasspathBuildItem mayBeAbsent() {
        return new NativeImageAllowIncompleteClasspathBuildItem("paxoskv");
    }
}
