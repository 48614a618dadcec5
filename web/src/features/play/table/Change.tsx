/** Shows a gain or a loss with its sign. */
export const Change = ({ by, format }: { readonly by: bigint; readonly format: (size: bigint) => string }) => (
  <strong class={by > 0n ? "gain" : by < 0n ? "loss" : ""} translate={false}>
    {by < 0n ? `−${format(-by)}` : `+${format(by)}`}
  </strong>
);
