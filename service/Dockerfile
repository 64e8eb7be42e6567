# The container image of the relay, from a checkout: docker build -f service/Dockerfile -t delayline .
#
# Without arguments, it runs a replica. Otherwise pass a subcommand such as `backlog`. Its root file system
# can be read-only, without /tmp. Allow 30 s for a stop. JAVA_OPTS adds JVM options.
#
# Build for arm64 on an ARM machine. Under QEMU (docker buildx build --platform linux/arm64), the training replica below was not
# ready after five minutes. `.ci/run arm64` runs the stage "files" without Docker, and delivers records with its result under QEMU.
#
# Cron series follow the time zone rules of the image's JDK, whose version `delayline check` prints. When a zone's rules change, rebuild
# with --pull --no-cache after Debian's next JDK update. Then send the definitions again, because a stored occurrence keeps its time.

# Any Debian 13: it runs the relay, and its packages build it.
ARG BASE_IMAGE=debian:13-slim
# Where the jars come from: "sources" compiles them, "built" takes those that `mvn verify` has left here, as they were tested.
ARG JARS=sources

FROM ${BASE_IMAGE} AS tools
SHELL ["/bin/bash", "-euo", "pipefail", "-c"]
RUN apt-get update \
  && apt-get install -y --no-install-recommends binutils ca-certificates maven nodejs npm openjdk-25-jdk-headless \
  && rm -rf /var/lib/apt/lists/* \
  && ln -s /usr/lib/jvm/java-25-openjdk-* /usr/lib/jvm/jdk
ENV JAVA_HOME=/usr/lib/jvm/jdk
WORKDIR /delayline

# The modules that `jdeps` finds, except java.desktop, which the libraries can do without, and what Kerberos needs.
FROM tools AS runtime
RUN $JAVA_HOME/bin/jlink --output /opt/java --strip-debug --no-header-files --no-man-pages --add-modules \
java.base,java.instrument,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml,\
jdk.httpserver,jdk.management,jdk.net,jdk.security.auth,jdk.security.jgss,jdk.unsupported \
  && find /opt/java -name '*.debuginfo' -delete \
  && cp --remove-destination -L $JAVA_HOME/lib/security/cacerts /opt/java/lib/security/cacerts \
  && find /opt/java -exec touch --no-dereference --date=@0 {} +

FROM tools AS sources
COPY pom.xml ./
COPY .mvn .mvn
COPY dist/pom.xml dist/
COPY integration/pom.xml integration/
COPY loadtest/pom.xml loadtest/
COPY simulation/pom.xml simulation/
COPY docs docs
COPY client client
COPY ops/pom.xml ops/
COPY ops/runbooks ops/runbooks
COPY ops/src/main ops/src/main
COPY service/pom.xml service/
COPY service/src/main service/src/main
COPY localstack/pom.xml localstack/
COPY localstack/src/main localstack/src/main
COPY testkit/pom.xml testkit/
COPY testkit/src/main testkit/src/main
COPY testrelay/pom.xml testrelay/
COPY testrelay/src/main testrelay/src/main
RUN --mount=type=cache,target=/root/.m2 mvn -q -B -Dmaven.test.skip=true -Dmaven.javadoc.skip -pl testkit,testrelay -am package

FROM tools AS built
COPY service/target service/target
COPY testkit/target testkit/target
COPY ops/target ops/target
COPY testrelay/target testrelay/target

# What changes seldom lies apart from what changes often, and files are as old as 1970, or unchanged layers would differ.
# The codecs would unpack their native libraries into /tmp, so these are extracted here, from the same jars that the image ships.
FROM ${JARS} AS files
COPY service/image /opt/delayline/
COPY dist/src/main/bin /opt/delayline/bin
COPY dist/src/main/libexec/jvm-options.sh /opt/delayline/libexec/
COPY ops/log ops/metric ops/settings /opt/delayline/scripts/
RUN cd /opt/delayline \
  && chmod +x healthy entrypoint bin/delayline scripts/* \
  && cp -r /delayline/service/target/lib . \
  && cp /delayline/service/target/delayline-service-*.jar delayline.jar \
  && mkdir ops \
  && cp /delayline/ops/target/delayline-ops-*.jar /delayline/ops/target/lib/*.jar ops \
  && cp /delayline/testrelay/target/delayline-testrelay-*.jar ops \
  && rm ops/delayline-service-*.jar \
  && for jar in lib/*; do rm -f "ops/${jar#lib/}"; done \
  && mkdir native && cd native \
  && cpu=$(uname -m) && name=${cpu/x86_64/amd64} \
  && for jar in ../lib/{lz4-java,snappy-java,zstd-jni}-*.jar; do $JAVA_HOME/bin/jar --extract --file "$jar"; done \
  && mv net/jpountz/util/linux/$name/*.so org/xerial/snappy/native/Linux/$cpu/*.so linux/$name/*.so . \
  && find . -mindepth 1 -maxdepth 1 ! -name '*.so' -exec rm -r {} + \
  && find /opt/delayline -exec touch --date=@0 {} +

# One replica handles sample records in a local environment. Its AOT cache gives all later ones their classes and method profiles.
# It has the heap of a task of 1 GB, because a far larger heap can have another layout, which the cache would not fit.
FROM files AS trained
COPY --from=runtime /opt/java /opt/java
RUN --mount=type=cache,target=/root/.npm $JAVA_HOME/bin/java \
  -Ddelayline.jar=/opt/delayline/delayline.jar -Ddelayline.local.directory=/tmp/training \
  -cp 'testkit/target/classes:testkit/target/lib/*' io.delayline.local.image.AotCacheTrainer \
  /opt/java/bin/java -Xmx600m -XX:AOTCacheOutput=/opt/delayline/delayline.aot @/opt/delayline/compiler.options @/opt/delayline/java.options \
  || { tail -n 50 /tmp/training/*.log; exit 1; }

FROM ${BASE_IMAGE} AS relay
COPY --from=runtime /opt/java /opt/java
COPY --from=files /opt/delayline/lib /opt/delayline/lib
COPY --from=files /opt/delayline/native /opt/delayline/native
COPY --from=files /opt/delayline/delayline.jar /opt/delayline/java.options /opt/delayline/healthy /opt/delayline/
# The operator commands. The relay loads only the libraries that its manifest lists.
COPY --from=files /opt/delayline/ops /opt/delayline/lib
COPY --from=files /opt/delayline/bin /opt/delayline/bin
COPY --from=files /opt/delayline/libexec /opt/delayline/libexec
COPY --from=files /opt/delayline/scripts /opt/delayline/ops
COPY --from=files /opt/delayline/entrypoint /opt/delayline/compiler.options /opt/delayline/compiler.json /opt/delayline/logback-tools.xml /opt/delayline/
ENV PATH=/opt/delayline/bin:$PATH JAVA_HOME=/opt/java LANG=C.UTF-8
COPY --from=trained /opt/delayline/delayline.aot /opt/delayline/
# A JVM that its cache does not fit starts without it, and slowly. This one ends instead, and the build with it.
RUN ["/opt/java/bin/java", "-Xmx600m", "-XX:AOTMode=on", "-XX:AOTCache=/opt/delayline/delayline.aot", "@/opt/delayline/java.options", "--version"]
USER 10001:10001
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=5s --start-period=15s CMD ["/opt/delayline/healthy"]
ENTRYPOINT ["/opt/delayline/entrypoint"]

# Creates what relays need in the services of localstack/compose.yaml, and ends. The arguments name the target topics.
FROM relay AS setup
HEALTHCHECK NONE
ENTRYPOINT ["/bin/bash", "-c", "delayline setup --aws && delayline add-topic --topic-config message.timestamp.type=LogAppendTime \"$@\"", "setup"]

# What is built where no target is named.
FROM relay
