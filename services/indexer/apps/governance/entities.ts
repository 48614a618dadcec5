export {};

declare module "../../entities" {
  interface Entities {
    /**
     * An account that has voting power, keyed by address. `units` is the sum of its staked votes and delegation shares,
     * and is only meaningful as zero or nonzero.
     */
    voter: { readonly units: string; readonly since: number };
    /** Marks a validator whose pool is closed, which can no longer vote. Keyed by address. */
    removedValidator: true;
    /** Marks that an account has voted, keyed by proposal ID and voter. */
    voted: true;
  }
}
