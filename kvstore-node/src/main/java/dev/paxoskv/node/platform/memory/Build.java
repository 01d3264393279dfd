package dev.paxoskv.node.platform.memory;

/** The forms of the program, which manage memory in different ways. */
public enum Build {
    JVM,
    NATIVE;

    /** Returns the form of this process. Loads no library, because client commands have few. */
    public static Build current() {
        return System.getProperty("org.graalvm.nativeimage.imagecode") == null ? JVM : NATIVE;
    }
}
