<?xml version="1.0" encoding="UTF-8"?>
<!-- The jars for error-prone-agent.sh. It has no parent, whose BOMs would replace the versions that Error Prone needs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.vedette</groupId>
  <artifactId>error-prone-jars</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
    <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></dependency>
  </dependencies>
</project>
