package org.acme

import io.election.api.LeaderCall
import io.election.api.LeaderOnly
import kotlinx.coroutines.delay
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.context.annotation.Profile
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Component

@SpringBootApplication
@EnableScheduling
class Orders

fun main() {
    runApplication<Orders>()
    println("READY")
}

private fun report(step: String, token: Long) = println("JOB $step ${System.currentTimeMillis()} $token")

@Component
@Profile("blocking")
class BlockingJob {
    @Scheduled(fixedDelay = 200)
    @LeaderOnly
    fun work() {
        val token = LeaderCall.current().token()
        report("began", token)
        Thread.sleep(1000)
        report("written", token)
    }
}

@Component
@Profile("suspending")
class SuspendingJob {
    @Scheduled(fixedDelay = 200)
    @LeaderOnly
    suspend fun work() {
        val token = LeaderCall.current().token()
        report("began", token)
        delay(1000)
        report("written", token)
    }
}
