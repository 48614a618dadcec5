import { blo } from "blo";
import { shortHex } from "./text";

interface IdentityProps {
  readonly address: string;
}

/** The picture that wallets draw for an address. */
export const Avatar = ({ address }: IdentityProps) => (
  <img class="avatar" src={blo(address as `0x${string}`)} alt="" width="32" height="32" />
);

/** A person or an operator: the picture, and a name or the short address. */
export const Identity = ({ address, name = shortHex(address) }: IdentityProps & { readonly name?: string }) => (
  <span class="identity" translate={false}>
    <Avatar address={address} />
    <bdi>{name}</bdi>
  </span>
);
