# Nothing builds this file. Dependabot proposes new digests only for a literal FROM, which the real Dockerfiles lack.
# ReleaseScriptTest fails until they and deploy/images/pom.xml have the same digest.
FROM docker.io/library/eclipse-temurin:25-jre@sha256:4ed132f6832e9804b123e89a849a7b4502756ae64a4ee08ebab939d9d5d0a9fa
