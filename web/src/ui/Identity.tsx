import { blo } from "blo";
import type { ComponentChildren } from "preact";
import { shortHex } from "./text";

interface IdentityProps {
  readonly address: string;
}

/** The blockie identicon that wallets display for an address. */
export const Avatar = ({ address }: IdentityProps) => (
  <img class="avatar" src={blo(address as `0x${string}`)} alt="" width="32" height="32" />
);

interface NamedProps extends IdentityProps {
  readonly name?: string;
  readonly children?: ComponentChildren;
}

/** Shows an account's avatar with its name, or with its shortened address if no name is given. */
export const Identity = ({ address, name = shortHex(address), children }: NamedProps) => (
  <span class="identity" translate={false}>
    <Avatar address={address} />
    <bdi>
      {name}
      {children}
    </bdi>
  </span>
);
