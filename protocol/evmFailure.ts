/** Matches the ways in which nodes report that a contract's code has failed, as opposed to the request. */
export const EVM_FAILURE =
  /revert|out of gas|opcode|gas uint64 overflow|invalid jump|stack (underflow|overflow|limit)|out of bounds|EVM error|VM Exception/i;
