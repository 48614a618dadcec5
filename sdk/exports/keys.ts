/**
 * Signing with local private keys, and deriving keys from recovery phrases and passkeys. No wallet is needed.
 *
 * @packageDocumentation
 */
export type { ChannelKey, Signatures } from "../keys/channelKey";
export { nobleSignatures } from "../keys/nobleSignatures";
export { PASSKEY_INPUT, keyOfWords, wordsOfEntropy, wordsOfPasskey } from "../keys/recoveryWords";
