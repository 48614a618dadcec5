interface Of {
  readonly key: string;
  readonly nonce: bigint;
}

/** Events about an account's transactions. Events with `alert` require operator action. */
export type TxManagerEvent =
  | (Of & { readonly kind: "sent" | "bumped" | "given_up"; readonly hash: string })
  | (Of & { readonly kind: "rejected"; readonly reason: string })
  /** A call that no pool had accepted yet would now revert, so it is cancelled. */
  | (Of & { readonly kind: "obsolete" })
  /** A transaction from another source used this nonce, so this transaction is resent with a new nonce. */
  | (Of & { readonly kind: "displaced"; readonly alert: true; readonly reason: string })
  /** The transaction has not been mined, even at the maximum allowed gas price. */
  | (Of & { readonly kind: "stuck"; readonly alert: true; readonly reason: string })
  /** The nodes' transaction pools require a higher gas price than the allowed maximum. Prices are in wei per gas. */
  | (Of & {
      readonly kind: "underpriced";
      readonly alert: true;
      readonly asked: bigint | undefined;
      readonly offered: bigint;
      readonly reason: string;
    })
  /** The transaction was moved from the nonce `from`, which was far above all others, down to a missing nonce. */
  | (Of & { readonly kind: "moved"; readonly from: bigint })
  | { readonly kind: "gap_filled"; readonly nonce: bigint }
  | { readonly kind: "gap_stays"; readonly alert: true; readonly nonce: bigint; readonly reason: string }
  | { readonly kind: "poll_failed"; readonly reason: string };
