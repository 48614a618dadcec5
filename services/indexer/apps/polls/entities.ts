export {};

declare module "../../entities" {
  interface Entities {
    /** A secret poll's question, keyed by poll ID. */
    question: string;
  }
}
