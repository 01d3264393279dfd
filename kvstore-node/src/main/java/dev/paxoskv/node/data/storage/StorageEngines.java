package dev.paxoskv.node.data.storage;

import java.util.ServiceLoader;
import java.util.TreeMap;

/** Finds the storage engines on the class path. */
public final class StorageEngines {

    /** The default engine. */
    public static final String DEFAULT = "mvstore";

    private StorageEngines() {}

    /**
     * Returns the engine with this name.
     *
     * @throws StorageException if there is none; the message lists the existing ones
     */
    public static StorageEngine named(String name) {
        TreeMap<String, StorageEngine> found = new TreeMap<>();
        for (StorageEngine engine : ServiceLoader.load(StorageEngine.class, StorageEngine.class.getClassLoader())) {
            found.put(engine.name(), engine);
        }
        StorageEngine engine = found.get(name);
        if (engine == null) {
            throw new StorageException(
                    "unknown storage engine \"" + name + "\"; use one of " + String.join(", ", found.keySet()));
        }
        return engine;
    }
}
