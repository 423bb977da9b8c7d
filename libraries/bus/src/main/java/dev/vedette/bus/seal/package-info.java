/**
 * Encrypts and authenticates the records that cluster members exchange, using a shared secret.
 *
 * <p>Input: a {@link dev.vedette.bus.seal.MemberSecret}, a record's bytes and its destination. Output: an encrypted
 * record in this format, which {@link dev.vedette.bus.seal.Seal} on the receiver decrypts or rejects:
 *
 * <pre>
 *   "VDS1"  secret ID  sender ID  sequence number  name length, name  ciphertext and tag
 *      4        8          16            8               1 + n              m + 16
 * </pre>
 *
 * <p>The cipher is AES-GCM, with the header, the purpose and the destination as associated data. HKDF derives the key
 * from the secret, the sender ID and the purpose. The nonce is the sequence number. Each process start has a new sender
 * ID, so a nonce is never reused with the same key. The scheme uses no timestamps, so clock skew does not matter.
 *
 * <p>Thread-safe, except for {@link dev.vedette.bus.seal.ReplayWindow}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.bus.seal;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
