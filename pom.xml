<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.paxoskv</groupId>
  <artifactId>paxoskv</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>PaxosKV</name>
  <description>A replicated, durable, linearizable key-value store on Multi-Paxos.</description>

  <licenses>
    <license>
      <name>MIT</name>
      <url>https://opensource.org/license/mit</url>
    </license>
  </licenses>

  <modules>
    <module>kvstore-node/core</module>
    <module>kvstore-node/clients/java</module>
    <module>kvstore-node</module>
    <module>kvstore-operator</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>

    <!-- The time of all files in the packages, so that two builds of a commit are the same. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <quarkus.version>3.33.2</quarkus.version>
    <quarkus-operator-sdk.version>7.7.3</quarkus-operator-sdk.version>

    <!-- Newer than in Quarkus' BOM. Each names a vulnerability of the BOM's version, or another reason. -->
    <!-- CVE-2026-50559. -->
    <quarkus-vertx-http.version>3.33.2.1</quarkus-vertx-http.version>
    <!-- CVE-2026-47244. -->
    <netty.version>4.1.142.Final</netty.version>
    <!-- It follows Netty, whose internals it uses: this version is built with Netty 4.1.142. -->
    <vertx.version>4.5.38</vertx.version>
    <!-- CVE-2026-54513. -->
    <jackson.version>2.21.9</jackson.version>
    <!-- CVE-2026-8763. -->
    <bouncycastle.version>1.87</bouncycastle.version>
    <!-- CVE-2026-47244. Version 1.83 needs Netty 4.2, but Vert.x 4 uses 4.1. -->
    <grpc.version>1.82.4</grpc.version>
    <!-- CVE-2026-118042. -->
    <guava.version>33.8.0-jre</guava.version>
    <!-- CVE-2026-40984. -->
    <micrometer.version>1.16.9</micrometer.version>
    <!-- CVE-2026-9563. -->
    <parsson.version>1.1.9</parsson.version>
    <!-- CVE-2026-111497. -->
    <brotli4j.version>1.24.0</brotli4j.version>
    <!-- CVE-2026-119078. -->
    <commons-codec.version>1.23.0</commons-codec.version>

    <h2-mvstore.version>2.5.252</h2-mvstore.version>
    <!-- The last version for Vert.x 4, which Quarkus 3.33 uses. Version 0.8.6 needs Vert.x 5. -->
    <jetcd.version>0.8.5</jetcd.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <bcrypt.version>0.10.2</bcrypt.version>
    <jline.version>4.7.1</jline.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <jagged.version>1.0.0</jagged.version>
    <commons-io.version>2.22.0</commons-io.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>
    <!-- The libraries of the web console. .ci/package.json has the same versions, for their types. -->
    <lit.version>3.3.3</lit.version>
    <lit-element.version>4.2.2</lit-element.version>
    <reactive-element.version>2.1.2</reactive-element.version>
    <jsdiff.version>8.0.4</jsdiff.version>
    <selenium.version>4.55.0</selenium.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <jspecify.version>1.0.1</jspecify.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <jazzer.version>0.30.0</jazzer.version>
    <cel.version>0.15.0</cel.version>
    <!-- The classes of CEL need a newer runtime than Quarkus selects. Only the operator's tests use it. -->
    <cel.protobuf.version>4.37.1</cel.protobuf.version>
    <helm-java.version>0.0.21</helm-java.version>
    <httpclient5.version>5.7</httpclient5.version>
    <openapi-generator.version>7.29.0</openapi-generator.version>
    <openapi-style-validator.version>1.11</openapi-style-validator.version>

    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <build-helper-plugin.version>3.9.1</build-helper-plugin.version>
    <clean-plugin.version>3.5.0</clean-plugin.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
    <dependency-plugin.version>3.11.0</dependency-plugin.version>
    <enforcer-plugin.version>3.8.0</enforcer-plugin.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <flatten-plugin.version>1.10.2</flatten-plugin.version>
    <jar-plugin.version>3.5.1</jar-plugin.version>
    <source-plugin.version>3.5.0</source-plugin.version>
    <spotless-plugin.version>3.12.0</spotless-plugin.version>
    <surefire-plugin.version>3.7.0</surefire-plugin.version>

    <!--
      All lint warnings of javac are errors, except:
        processing  warns about annotations without a processor, such as all annotations of Quarkus;
        classfile   warns about annotations in the class files of libraries, which this project cannot fix;
        serial      is about Java serialization, which this project does not use.
    -->
    <lint>-Xlint:all,-processing,-classfile,-serial</lint>

    <!--
      The warnings of Error Prone are errors too. NullAway checks the annotations of JSpecify.
      ArrayRecordComponent is off, because records contain payloads and keys as byte arrays for speed.
      These records define equals and hashCode if they need them.
    -->
    <error-prone>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:ArrayRecordComponent:OFF -Xep:AddNullMarkedToPackageInfo:ERROR -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=jakarta.inject.Inject,org.eclipse.microprofile.config.inject.ConfigProperty,io.quarkus.test.common.http.TestHTTPResource,org.junit.jupiter.api.io.TempDir,picocli.CommandLine.Mixin,picocli.CommandLine.ParentCommand,picocli.CommandLine.Spec</error-prone>

    <!-- Plugins that need an agent in the test JVM set this property, for example for coverage. -->
    <argLine/>
    <!-- The number of test JVMs. Some tests wait for timeouts, so two processors are enough for three. -->
    <test.forks>3</test.forks>
    <test.heap>2g</test.heap>
    <!-- The number of JVMs for tests that start nodes. -->
    <integration.forks>2</integration.forks>
    <test.compiler/>
    <!-- Tests do not configure the log. Without a minimum, gRPC creates a log record for each frame on the network. -->
    <test.log.level>INFO</test.log.level>
    <test.log.manager>org.jboss.logmanager.LogManager</test.log.manager>
    <!-- Seconds after which Maven ends tests that hang. Only long fuzzing needs more. 0 means no limit. -->
    <test.timeout>4500</test.timeout>
    <!-- In the CI tier, a single test that hangs fails after this time, with a dump of all threads. -->
    <test.methodTimeout>10 m</test.methodTimeout>
    <!-- The tier of the tests: src-docs/contributing.md. Tests read it to choose their seeds and sizes. -->
    <test.tier>default</test.tier>
    <test.excludedTags>ci,full</test.excludedTags>
    <cyclonedx.skip>true</cyclonedx.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Maven uses the first version that it finds, so these come before the BOMs of Quarkus. -->
      <dependency>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-vertx-http</artifactId>
        <version>${quarkus-vertx-http.version}</version>
        <exclusions>
          <!-- In dev mode it asks for the Dev UI of its own version. The node names the one of the BOM instead. -->
          <exclusion>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-devui</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-bom</artifactId>
        <version>${micrometer.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-auth-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-bridge-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-codegen</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc-server</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-uri-template</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcutil-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
        <exclusions>
          <!-- An empty library. -->
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>listenablefuture</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>commons-codec</groupId>
        <artifactId>commons-codec</artifactId>
        <version>${commons-codec.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.parsson</groupId>
        <artifactId>parsson</artifactId>
        <version>${parsson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>brotli4j</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>native-linux-aarch64</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>native-linux-x86_64</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>native-osx-aarch64</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>native-osx-x86_64</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${quarkus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.quarkiverse.operatorsdk</groupId>
        <artifactId>quarkus-operator-sdk</artifactId>
        <version>${quarkus-operator-sdk.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>${cel.version}</version>
      </dependency>
      <dependency>
        <groupId>com.marcnuri.helm-java</groupId>
        <artifactId>helm-java</artifactId>
        <version>${helm-java.version}</version>
      </dependency>
      <dependency>
        <groupId>com.marcnuri.helm-java</groupId>
        <artifactId>linux-arm64</artifactId>
        <version>${helm-java.version}</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>s3</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <!-- The command line uses the client for URL connections. -->
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sts</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>sso</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>ssooidc</artifactId>
        <version>${aws-sdk.version}</version>
        <exclusions>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>netty-nio-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache-client</artifactId>
          </exclusion>
          <exclusion>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>apache5-client</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>url-connection-client</artifactId>
        <version>${aws-sdk.version}</version>
      </dependency>
      <dependency>
        <groupId>com.exceptionfactory.jagged</groupId>
        <artifactId>jagged-api</artifactId>
        <version>${jagged.version}</version>
      </dependency>
      <dependency>
        <groupId>com.exceptionfactory.jagged</groupId>
        <artifactId>jagged-framework</artifactId>
        <version>${jagged.version}</version>
      </dependency>
      <dependency>
        <groupId>com.exceptionfactory.jagged</groupId>
        <artifactId>jagged-x25519</artifactId>
        <version>${jagged.version}</version>
      </dependency>
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2-mvstore</artifactId>
        <version>${h2-mvstore.version}</version>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>at.favre.lib</groupId>
        <artifactId>bcrypt</artifactId>
        <version>${bcrypt.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-reader</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal-ffm</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer</artifactId>
        <version>${jazzer.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${clean-plugin.version}</version>
          <executions>
            <!-- Without its list of files, the compiler plugin compiles the whole module again. -->
            <execution>
              <id>forget-compiled-files</id>
              <phase>none</phase>
              <goals>
                <goal>clean</goal>
              </goals>
              <configuration>
                <excludeDefaultDirectories>true</excludeDefaultDirectories>
                <filesets>
                  <fileset>
                    <directory>${project.build.directory}/maven-status</directory>
                    <includes>
                      <include>**/inputFiles.lst</include>
                    </includes>
                  </fileset>
                </filesets>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- The license notices for tarballs and images: target/licenses. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-plugin.version}</version>
          <executions>
            <execution>
              <id>license-notices</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>exec</goal>
              </goals>
              <configuration>
                <executable>${java.home}/bin/java</executable>
                <arguments>
                  <argument>-XX:TieredStopAtLevel=1</argument>
                  <argument>../deploy/licenses/Notices.java</argument>
                  <argument>..</argument>
                  <argument>${project.build.directory}/licenses</argument>
                  <classpath/>
                </arguments>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- The software bill of materials: target/bom.json, also installed and deployed with the module. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>${cyclonedx-plugin.version}</version>
          <configuration>
            <outputFormat>json</outputFormat>
            <includeProvidedScope>false</includeProvidedScope>
            <includeTestScope>false</includeTestScope>
          </configuration>
          <executions>
            <execution>
              <id>bill-of-materials</id>
              <phase>package</phase>
              <goals>
                <goal>makeBom</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.quarkus.platform</groupId>
          <artifactId>quarkus-maven-plugin</artifactId>
          <version>${quarkus.version}</version>
          <extensions>true</extensions>
          <configuration>
            <!-- quarkus:dev also visits the core and the client, and only compiles them. -->
            <warnIfBuildGoalMissing>false</warnIfBuildGoalMissing>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler-plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire-plugin.version}</version>
          <configuration>
            <!-- Several at a time, because they often wait for their processes. -->
            <forkCount>${integration.forks}</forkCount>
            <reuseForks>true</reuseForks>
            <!-- In this order, the longest are the first. -->
            <runOrder>reversealphabetical</runOrder>
            <excludedGroups>${test.excludedTags}</excludedGroups>
            <enableAssertions>true</enableAssertions>
            <forkedProcessTimeoutInSeconds>${test.timeout}</forkedProcessTimeoutInSeconds>
            <argLine>-Xmx512m -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</argLine>
            <!-- The classes of the clients. The packaged program runs in other processes. -->
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <systemPropertyVariables>
              <test.tier>${test.tier}</test.tier>
              <test.excludedTags>${test.excludedTags}</test.excludedTags>
              <logging.initial-configurator.min-level>${test.log.level}</logging.initial-configurator.min-level>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire-plugin.version}</version>
          <configuration>
            <forkCount>${test.forks}</forkCount>
            <reuseForks>true</reuseForks>
            <!-- In this order, the simulations are not the last that run. -->
            <runOrder>reversealphabetical</runOrder>
            <excludedGroups>${test.excludedTags}</excludedGroups>
            <enableAssertions>true</enableAssertions>
            <forkedProcessTimeoutInSeconds>${test.timeout}</forkedProcessTimeoutInSeconds>
            <!-- It selects the native executable, which only integration tests run. -->
            <excludedEnvironmentVariables>NATIVE_PAXOSKV</excludedEnvironmentVariables>
            <!-- Without jdk.trackAllThreads=false, the threads of killed processes in simulations would stay in memory. -->
            <argLine>@{argLine} ${test.compiler} -Xmx${test.heap} -XX:+EnableDynamicAgentLoading -Djdk.trackAllThreads=false --add-opens java.base/java.lang=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</argLine>
            <systemPropertyVariables>
              <java.util.logging.manager>${test.log.manager}</java.util.logging.manager>
              <test.tier>${test.tier}</test.tier>
              <logging.initial-configurator.min-level>${test.log.level}</logging.initial-configurator.min-level>
              <junit.jupiter.execution.timeout.default>${test.methodTimeout}</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
              <maven.home>${maven.home}</maven.home>
            </systemPropertyVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer-plugin.version}</version>
        <executions>
          <execution>
            <id>require-build-tools</id>
            <phase>validate</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,26)</version>
                  <message>PaxosKV builds on JDK 25, and this Maven runs on Java ${java.version} (${java.home}). Start the build with ./mvnw, which finds an installed JDK 25 by itself, or set JAVA_HOME to one.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>PaxosKV builds with Maven 3.10 or later, and this is ${maven.version}. Start the build with ./mvnw, which brings the right one.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless-plugin.version}</version>
        <configuration>
          <java>
            <includes>
              <include>src/main/java/**/*.java</include>
              <include>src/test/java/**/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
            <formatAnnotations/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      Most tests end before the JVM's second compiler pays off, and its threads would use a third of the CPU time. A run
      with -Dtest can be a long simulation, so it has both compilers and a larger heap.
    -->
    <profile>
      <id>one-compiler</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <properties>
        <test.compiler>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.compiler>
        <test.heap>1500m</test.heap>
      </properties>
    </profile>
    <!--
      `-Pci` adds the static checks, the bill of materials, the test of the OpenAPI document, and the tests with the tag "ci".
      The checks are configured for executions and not for the whole compiler plugin, so IDEs do not run them.
    -->
    <profile>
      <id>ci</id>
      <modules>
        <module>kvstore-node/api-test</module>
      </modules>
      <properties>
        <test.excludedTags>full</test.excludedTags>
        <cyclonedx.skip>false</cyclonedx.skip>
      </properties>
      <build>
        <plugins>
          <!-- Error Prone sees only what the compiler reads. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>forget-compiled-files</id>
                <phase>initialize</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>check-format</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <showWarnings>true</showWarnings>
                  <compilerArgs combine.children="append">
                    <arg>-Werror</arg>
                    <arg>${lint}</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>${error-prone}</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${error-prone.version}</version>
                    </path>
                    <path>
                      <groupId>com.uber.nullaway</groupId>
                      <artifactId>nullaway</artifactId>
                      <version>${nullaway.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <showWarnings>true</showWarnings>
                  <compilerArgs combine.children="append">
                    <arg>-Werror</arg>
                    <arg>${lint}</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>${error-prone}</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${error-prone.version}</version>
                    </path>
                    <path>
                      <groupId>com.uber.nullaway</groupId>
                      <artifactId>nullaway</artifactId>
                      <version>${nullaway.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `-Pedit` follows another build. It compiles only the Java files that have changed, and not those that use them. -->
    <profile>
      <id>edit</id>
      <properties>
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
        <quarkus.generate-code.skip>true</quarkus.generate-code.skip>
        <mdep.skip>true</mdep.skip>
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <plugins>
          <!-- So that the next other build compiles them all. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>forget-compiled-files</id>
                <phase>initialize</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `-Dsbom` writes the software bill of materials. -->
    <profile>
      <id>sbom</id>
      <activation>
        <property>
          <name>sbom</name>
        </property>
      </activation>
      <properties>
        <cyclonedx.skip>false</cyclonedx.skip>
      </properties>
    </profile>
    <!-- `-Dquick` skips the tests that start the packaged programs. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <skipITs>true</skipITs>
      </properties>
    </profile>
    <!-- `-Pfull` runs all tests, with more and new seeds. -->
    <profile>
      <id>full</id>
      <modules>
        <module>kvstore-node/api-test</module>
      </modules>
      <properties>
        <test.tier>full</test.tier>
        <test.methodTimeout>7 d</test.methodTimeout>
        <test.excludedTags/>
      </properties>
    </profile>
    <!-- A test that you name with -Dtest or -Dit.test runs whatever its tag is, also with -Dquick. -->
    <profile>
      <id>named-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.methodTimeout>7 d</test.methodTimeout>
        <test.excludedTags/>
      </properties>
      <build>
        <plugins>
          <!--
            With -pl, Maven also builds the modules that the named one needs (.mvn/maven.config), and any of them may have
            the test. Only the last module reports an unknown name, and only if no other module has run a test.
          -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>${build-helper-plugin.version}</version>
            <executions>
              <execution>
                <id>find-named-test</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>bsh-property</goal>
                </goals>
                <configuration>
                  <source>
                    modules = new ArrayList(session.getProjects());
                    required = project.equals(modules.getLast());
                    for (module : modules) {
                      reports = new File(module.getBuild().getDirectory(), "surefire-reports");
                      for (report : reports.isDirectory() ? reports.listFiles() : new File[0]) {
                        if (report.lastModified() > session.getStartTime().getTime()) required = false;
                      }
                    }
                    project.getProperties().setProperty("surefire.failIfNoSpecifiedTests", "" + required);
                  </source>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <test.excludedTags/>
        <skipITs>false</skipITs>
      </properties>
    </profile>
  </profiles>
</project>
