// KotlinGradleIT builds this application, and sets the two properties.
plugins {
    kotlin("jvm") version "2.4.21"
    kotlin("plugin.spring") version "2.4.21"
    id("org.springframework.boot") version "4.2.1"
}

repositories {
    maven(uri(property("electionRepository")!!)) { content { includeGroup("io.election") } }
    mavenCentral()
}

dependencies {
    implementation(platform("io.election:election-bom:${property("electionVersion")}"))
    implementation("io.election:election-spring-boot-starter")

    implementation(platform(org.springframework.boot.gradle.plugin.SpringBootPlugin.BOM_COORDINATES))
    implementation("org.springframework.boot:spring-boot-starter-jdbc")
    implementation("org.jetbrains.kotlin:kotlin-reflect")
    implementation("org.jetbrains.kotlinx:kotlinx-coroutines-reactor")
    runtimeOnly("org.postgresql:postgresql")
}
