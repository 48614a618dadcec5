declare module "zzfx" {
  export function zzfx(...parameters: readonly number[]): unknown;
  export const ZZFX: { readonly audioContext: AudioContext };
}
