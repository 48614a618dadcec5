interface Of {
  readonly key: string;
  readonly nonce: bigint;
}

/** Events about an account's transactions. Events with `alert` require operator action. */
export type TxManagerEvent =
  | (Of & { readonly kind: "sent" | "bumped" | "given_up"; readonly hash: string })
  | (Of & { readonly kind: "rejected"; readonly reason: string })
  /** Someone else used the nonce: the transaction is sent again with another one. */
  | (Of & { readonly kind: "displaced"; readonly alert: true; readonly reason: string })
  /** Not mined at the highest allowed price. */
  | (Of & { readonly kind: "stuck"; readonly alert: true; readonly reason: string })
  /** Pools ask for more than the allowed price; prices in wei per gas. */
  | (Of & {
      readonly kind: "underpriced";
      readonly alert: true;
      readonly asked: bigint | undefined;
      readonly offered: bigint;
      readonly reason: string;
    })
  /** Moved from a nonce far above all others to a missing one. */
  | (Of & { readonly kind: "moved"; readonly from: bigint })
  | { readonly kind: "gap_filled"; readonly nonce: bigint }
  | { readonly kind: "gap_stays"; readonly alert: true; readonly nonce: bigint; readonly reason: string }
  | { readonly kind: "poll_failed"; readonly reason: string };
