// This empty file stands in for `@types/node`, to which ethers refers. The real package would let browser code use
// Node.js's globals, and parts of the standard library that are newer than ES2023.
