import { getBytes, keccak256 } from "ethers";
import { LOCK_BYTES, TOTAL_PERCENT, percentsOf } from "../../protocol/game/live";

type Keccak = (bytes: Uint8Array) => Uint8Array;

const plainKeccak: Keccak = (bytes) => getBytes(keccak256(bytes));

/**
 * A one-time key that signs the division of one pot. It has one secret hash chain per seat, and exists only in the
 * referee's memory. `LiveGame.play` verifies its verdict.
 */
export class Lock {
  /** The public key, 32 bytes long. It is the setup of the match's table. */
  readonly setup: Uint8Array;
  private secrets: readonly Uint8Array[] | undefined;

  /**
   * Draws a new lock.
   * @param keccak A Keccak-256 function, if a faster one than that of ethers is available.
   */
  constructor(
    readonly seats: number,
    private readonly keccak: Keccak = plainKeccak,
  ) {
    this.secrets = Array.from({ length: seats }, () => crypto.getRandomValues(new Uint8Array(LOCK_BYTES)));
    const chainEnds = this.secrets.flatMap((secret) => [...this.hash(secret, TOTAL_PERCENT)]);
    this.setup = keccak(Uint8Array.from(chainEnds));
  }

  /**
   * Returns the move that pays these shares, rounded to whole percents, and erases the secrets. Two verdicts would
   * together reveal enough to forge others.
   *
   * @param shareBps One share per seat in basis points, which sum to 10,000.
   * @throws `RangeError` if the lock has already issued a verdict.
   */
  verdict(shareBps: readonly bigint[]): Uint8Array {
    const { secrets } = this;
    if (secrets === undefined) throw new RangeError("This lock has already issued its verdict.");
    this.secrets = undefined;
    const percents = percentsOf(shareBps);
    const revealed = secrets.flatMap((secret, seat) => [...this.hash(secret, TOTAL_PERCENT - (percents[seat] ?? 0))]);
    return Uint8Array.from([...percents, ...revealed]);
  }

  private hash(value: Uint8Array, times: number): Uint8Array {
    let hashed = value;
    for (let done = 0; done < times; done++) hashed = this.keccak(hashed);
    return hashed;
  }
}
