<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>vedette-json</artifactId>
  <name>Vedette: json</name>
  <description>The JSON data type and its commands.</description>

  <properties>
    <!-- The random tests run long enough to gain from the optimizing compiler. -->
    <unit.test.jit/>
    <!-- The store's test fixtures need it. -->
    <indirectly.used>:vedette-testkit</indirectly.used>
    <transitive.in.tests>:vedette-resp,:netty-buffer</transitive.in.tests>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-commands</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-keyspace</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-rdb</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId></dependency>
    <!-- The streaming parser, and regular expressions that match in linear time. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId>
      <!-- The streaming parser needs neither databind nor its annotations. -->
      <exclusions><exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
