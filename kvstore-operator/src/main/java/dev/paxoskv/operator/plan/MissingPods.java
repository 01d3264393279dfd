package dev.paxoskv.operator.plan;

/**
 * Pods that the StatefulSet should have, but does not create.
 *
 * @param text names the pods, and the cause if Kubernetes reports one
 * @param late they have been missing for longer than {@code updateStrategy.readyTimeout}
 */
public record MissingPods(String text, boolean late) {}
