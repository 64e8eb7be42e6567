<!-- The class path of the Kafka broker and of Kafka Connect in the check "outbox". -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.delayline</groupId>
  <artifactId>outbox-check</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-runtime</artifactId><version>4.4.0</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
