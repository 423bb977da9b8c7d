<!-- Uses LangChain4j's Redis store and Redis OM Spring, unchanged. ExamplesIT builds it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>search-libraries</artifactId>
  <version>1.0</version>
  <properties>
    <maven.compiler.source>17</maven.compiler.source>
    <maven.compiler.target>17</maven.compiler.target>
    <!-- Redis OM generates classes such as Product$ with an annotation processor. -->
    <maven.compiler.proc>full</maven.compiler.proc>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
    <boot.version>4.0.0</boot.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>com.redis.om</groupId><artifactId>redis-om-spring</artifactId><version>2.0.7</version>
      <!-- These download and run embedding models. The tests supply their own vectors. -->
      <exclusions>
        <exclusion><groupId>ai.djl.huggingface</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.microsoft.onnxruntime</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.opennlp</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.squareup.okhttp3</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>dev.langchain4j</groupId><artifactId>langchain4j-community-redis</artifactId><version>1.11.0-beta19</version></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-data-redis</artifactId><version>${boot.version}</version>
      <exclusions><exclusion><groupId>io.lettuce</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><version>${boot.version}</version><scope>test</scope></dependency>
    <!-- Spring Framework 7 needs JUnit 6. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-junit5</artifactId><version>0.1.0-SNAPSHOT</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
