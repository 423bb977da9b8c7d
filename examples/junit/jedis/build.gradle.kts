plugins { java }

repositories {
    mavenLocal { content { includeGroup("dev.vedette") } }
    mavenCentral()
}

java { toolchain { languageVersion = JavaLanguageVersion.of(17) } }

dependencies {
    implementation("redis.clients:jedis:8.0.2")
    testImplementation("dev.vedette:vedette-junit5:0.1.0-SNAPSHOT")
}

tasks.test {
    useJUnitPlatform()
    val jdk = javaToolchains.launcherFor { languageVersion = JavaLanguageVersion.of(25) }
    systemProperty("vedette.java.home", jdk.get().metadata.installationPath.asFile.path)
}
