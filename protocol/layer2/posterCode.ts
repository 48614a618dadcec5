/**
 * Explains why the rollup would reject an account's batches with `NotPostedDirectly`, and what to do about it. Returns
 * undefined if the account has no code, which is what the rollup requires.
 *
 * @param code The account's code, as `eth_getCode` returns it.
 */
export function posterCodeProblem(account: string, code: string): string | undefined {
  if (code === "0x") return undefined;
  const rule = "The rollup accepts batches only from an account without code.";
  return code.startsWith("0xef0100")
    ? `${account} has an EIP-7702 delegation. ${rule} Remove the delegation, or use a new key.`
    : `${account} is a contract. ${rule} Use a new key.`;
}
