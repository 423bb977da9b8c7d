<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>vedette-tools</artifactId>
  <name>Vedette: tools</name>
  <description>The operator's tools: cli, backup, restore, check, convert and cluster.</description>

  <!-- Only protocol and file libraries. The launcher provides everything else through dev.vedette.tools.host. -->
  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-resp</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-rdb</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tls</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-client</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-socket</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-commands</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-topology</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-archive</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId></dependency>
  </dependencies>
</project>
