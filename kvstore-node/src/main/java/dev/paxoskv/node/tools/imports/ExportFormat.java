package dev.paxoskv.node.tools.imports;

/** The program that wrote an export. Consul and etcd encode in base64 what PaxosKV writes as text. */
public enum ExportFormat {
    /** {@code paxoskv export}: key and value are text. */
    PAXOSKV,
    /** {@code consul kv export}: the key is text, the value is base64. */
    CONSUL,
    /** {@code etcdctl get -w json}: key and value are base64. */
    ETCD
}
