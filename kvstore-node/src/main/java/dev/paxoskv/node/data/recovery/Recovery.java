package dev.paxoskv.node.data.recovery;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A cluster that was recovered from one survivor.
 *
 * @param founded the new cluster
 * @param survivor the data of the survivor
 * @param kept the new location of the lost cluster's data
 */
public record Recovery(Created founded, Survivor survivor, Optional<Path> kept) {}
