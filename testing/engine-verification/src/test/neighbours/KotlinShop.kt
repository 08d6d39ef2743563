package org.acme

import io.election.api.Exclusive
import io.election.api.LeaderOnly
import io.election.api.LockEach
import io.election.api.LockKey
import io.election.layers.calls.NeighbourTable.KEY
import java.util.Optional
import kotlin.concurrent.thread
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Component

@Component
class KotlinShop {
    @Exclusive("kotlin")
    fun sell(body: Runnable, count: Int = 1) = body.run()
}

fun KotlinShop.sellOne(body: Runnable) = sell(body, 1)

interface KotlinSeller {
    @Exclusive("kotlin-interface")
    fun sell(body: Runnable, count: Int = 1)

    @Exclusive("kotlin-interface")
    fun sellTwo(body: Runnable) = sell(body, 2)
}

// These beans are correct, and get no warning.

@Component
class KotlinHolder : KotlinShop() {
    @Exclusive("kotlin")
    fun withDefault(body: Runnable, unused: String = "") = sell(body)

    @Exclusive("kotlin")
    fun inScopeFunctions(body: Runnable) {
        runCatching { with(this) { listOf(body).forEach { sell(it) } } }.getOrThrow()
    }

    @Exclusive("kotlin")
    fun inLocalFunction(body: Runnable) {
        fun once() = sellOne(body)
        once()
    }

    @Exclusive("kotlin")
    @Scheduled(cron = "-")
    suspend fun suspendingJob() {
        sell({})
        sellLater()
    }

    private suspend fun sellLater() {
        delay(1)
        sell({})
        delay(1)
    }
}

@Component
class KotlinImplementation : KotlinSeller {
    override fun sell(body: Runnable, count: Int) = body.run()
}

@Component
class KotlinCustomer(private val shop: KotlinShop) {
    fun order(body: Runnable) = thread { shop.apply { sell(body) } }.join()
}

@JvmInline value class AccountId(val value: Long)

@JvmInline value class Iban(val text: String)

data class Payment(val note: String, val account: Long, val payee: AccountId)

interface KotlinTill {
    fun charge(@LockKey account: Long, body: Runnable)

    @Exclusive("kotlin-default-method")
    fun refund(@LockKey account: Long, body: Runnable) = body.run()
}

@Component
class KotlinAccounts : KotlinTill {
    @Exclusive("kotlin-property")
    fun pay(@LockKey("account") payment: Payment, body: Runnable) = body.run()

    @Exclusive("kotlin-value-property")
    fun receive(@LockKey("payee") payment: Payment, body: Runnable) = body.run()

    @Exclusive("kotlin-value")
    fun deposit(@LockKey id: AccountId, body: Runnable) = body.run()

    @Exclusive("kotlin-text-value")
    fun transfer(@LockKey iban: Iban, body: Runnable) = body.run()

    @Exclusive("kotlin-boxed-value")
    fun close(@LockKey("value") id: AccountId?, body: Runnable) = body.run()

    @Exclusive("kotlin-default")
    fun audit(body: Runnable, @LockKey id: Long = KEY) = body.run()

    @Exclusive("kotlin-each")
    fun move(@LockEach from: AccountId, @LockEach to: AccountId, body: Runnable) = body.run()

    @Exclusive("kotlin-elements")
    fun closeAll(@LockEach("value") ids: List<AccountId>, body: Runnable) = body.run()

    @Exclusive("kotlin-vararg")
    fun auditAll(body: Runnable, @LockEach vararg ids: Long) = body.run()

    @Exclusive("kotlin-mark")
    override fun charge(account: Long, body: Runnable) = body.run()
}

/** Java can neither pass a value class nor leave out an argument. */
class KotlinTeller(private val accounts: KotlinAccounts) {
    fun pay(body: Runnable) = accounts.pay(Payment("", KEY, AccountId(1)), body)

    fun receive(body: Runnable) = accounts.receive(Payment("", 1, AccountId(KEY)), body)

    fun deposit(body: Runnable) = accounts.deposit(AccountId(KEY), body)

    fun transfer(body: Runnable) = accounts.transfer(Iban("$KEY"), body)

    fun close(body: Runnable) = accounts.close(AccountId(KEY), body)

    fun audit(body: Runnable) = accounts.audit(body)

    fun move(body: Runnable) = accounts.move(AccountId(-KEY), AccountId(KEY), body)

    fun closeAll(body: Runnable) = accounts.closeAll(listOf(AccountId(KEY), AccountId(-KEY)), body)
}

// These beans get a warning.

@Component
class LambdaOfHolder : KotlinShop() {
    @Exclusive("kotlin")
    fun order(body: Runnable) = Optional.of(body).ifPresent { sell(it) }
}

@Component
class HelperOfHolder : KotlinShop() {
    @Exclusive("kotlin")
    fun restock(body: Runnable) = order(body)

    fun order(body: Runnable) = sell(body)
}

// These beans fail the start.

@Component
class OfALeader {
    @LeaderOnly(onFollower = LeaderOnly.OnFollower.THROW)
    fun sell(count: Int = 1) {}

    fun order() = sell()
}

@Component
class SuspendingWithKey {
    @Exclusive("kotlin-account")
    suspend fun deposit(@LockKey id: Long) = delay(1)
}

@Component
class OtherKeyByDefault {
    @Exclusive("kotlin-account")
    fun deposit(@LockKey id: Long, amount: Int = 1) {}

    @Exclusive("kotlin-account")
    fun transfer(@LockKey from: Long, to: Long) = deposit(to)
}

@Component
class WithDefault : KotlinShop() {
    fun order(body: Runnable) = sell(body)
}

@Component
class InLambda : KotlinShop() {
    fun order(body: Runnable) = thread { sell(body, 1) }
}

@Component
class InRunCatching : KotlinShop() {
    fun order(body: Runnable) {
        runCatching { sell(body, 1) }
    }
}

@Component
class InScopeFunction : KotlinShop() {
    fun order(body: Runnable) = apply { thread { sell(body, 1) } }
}

@Component
class AsReference : KotlinShop() {
    fun order(): (Runnable, Int) -> Unit = ::sell
}

@Component
class InObject : KotlinShop() {
    fun order(body: Runnable): Runnable =
        object : Runnable {
            override fun run() = help(body)
        }

    private fun help(body: Runnable) = sell(body, 1)
}

@Component
class InCoroutine : KotlinShop() {
    fun order(body: Runnable) = runBlocking { sell(body) }
}

@Component
class InExtension : KotlinShop() {
    fun order(body: Runnable) = sellOne(body)
}

@Component
class WithDefaultOfInterface : KotlinSeller {
    override fun sell(body: Runnable, count: Int) = body.run()

    fun order(body: Runnable) = sell(body)
}
