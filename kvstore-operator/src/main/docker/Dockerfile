# The image of the operator. The context is the packaged module:
#
#   ./mvnw package -DskipTests
#   docker build -f kvstore-operator/src/main/docker/Dockerfile -t ghcr.io/paxoskv/paxoskv-operator:0.5.0 kvstore-operator
#
# BASE is any image with a Java 25 runtime (on the PATH or in JAVA_HOME) and a POSIX shell.
ARG BASE=docker.io/library/eclipse-temurin:25-jre@sha256:4ed132f6832e9804b123e89a849a7b4502756ae64a4ee08ebab939d9d5d0a9fa
FROM ${BASE}

# Files that change rarely come first, so that their layers are reused.
COPY target/quarkus-app/lib/ /opt/paxoskv-operator/lib/
COPY target/licenses/ /opt/paxoskv-operator/
COPY src/main/jib/ /
COPY target/quarkus-app/quarkus-run.jar /opt/paxoskv-operator/
COPY target/quarkus-app/quarkus/ /opt/paxoskv-operator/quarkus/
COPY target/quarkus-app/app/ /opt/paxoskv-operator/app/
COPY src/main/docker/aot-cache /opt/paxoskv-operator/bin/
RUN sh /opt/paxoskv-operator/bin/aot-cache && rm -rf /tmp/hsperfdata_*

ARG VERSION=0.5.0
ARG REVISION=unknown
ARG BASE
LABEL org.opencontainers.image.title="PaxosKV operator" \
      org.opencontainers.image.description="Keeps PaxosKV clusters on Kubernetes as their resources say" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.base.name="${BASE}" \
      org.opencontainers.image.licenses="MIT"

# All directories can be read-only, except /tmp.
WORKDIR /opt/paxoskv-operator
USER 10001:10001
EXPOSE 8080
ENTRYPOINT ["/opt/paxoskv-operator/bin/paxoskv-operator"]
