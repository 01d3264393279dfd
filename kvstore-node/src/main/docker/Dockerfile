# The image of the node and of the command line. The context is the packaged module:
#
#   ./mvnw package -DskipTests
#   docker build -f kvstore-node/src/main/docker/Dockerfile -t ghcr.io/paxoskv/paxoskv:0.5.0 kvstore-node
#
# BASE is any image with a Java 25 runtime (on the PATH or in JAVA_HOME) and a POSIX shell.
ARG BASE=docker.io/library/eclipse-temurin:25-jre@sha256:4ed132f6832e9804b123e89a849a7b4502756ae64a4ee08ebab939d9d5d0a9fa
FROM ${BASE}

# Files that change rarely come first, so that their layers are reused.
RUN mkdir -p /var/lib/paxoskv && chown 10001:10001 /var/lib/paxoskv && chmod 0750 /var/lib/paxoskv
COPY target/quarkus-app/lib/ /opt/paxoskv/lib/
COPY target/licenses/ /opt/paxoskv/
COPY src/main/jib/ /
COPY target/quarkus-app/quarkus-run.jar /opt/paxoskv/
COPY target/quarkus-app/quarkus/ /opt/paxoskv/quarkus/
COPY target/quarkus-app/app/ /opt/paxoskv/app/
COPY src/main/docker/aot-cache /opt/paxoskv/bin/
ARG AOT_OPERATIONS
RUN sh /opt/paxoskv/bin/aot-cache && rm -rf /tmp/hsperfdata_*

ARG VERSION=0.5.0
ARG REVISION=unknown
ARG BASE
LABEL org.opencontainers.image.title="PaxosKV" \
      org.opencontainers.image.description="A node of PaxosKV, a linearizable key-value store on Multi-Paxos, and its command line" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.base.name="${BASE}" \
      org.opencontainers.image.licenses="MIT"

# All other directories can be read-only, except /tmp.
ENV PAXOSKV_DATA=/var/lib/paxoskv
VOLUME /var/lib/paxoskv
WORKDIR /opt/paxoskv
USER 10001:10001
# Peers, HTTP, gRPC.
EXPOSE 3000 4000 5000
ENTRYPOINT ["/opt/paxoskv/bin/paxoskv"]
CMD ["node"]
