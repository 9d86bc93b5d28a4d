package java.math;

import dikast.rt.Os;
import dikast.vm.VM;

/**
 * HotSpot multiplies 64-bit words with machine code. WebAssembly has no such instruction, so these loops take two
 * 32-bit digits in each pass and skip the checks of bounds. The most significant digit of a number comes first.
 */
class BigInteger_Patch {
  static native int subN(int[] from, int[] subtrahend, int length);
  static native int intArrayCmpToLen(int[] left, int[] right, int length);

  static int[] implMultiplyToLen(int[] x, int xLength, int[] y, int yLength, int[] z) {
    if (xLength > yLength) return implMultiplyToLen(y, yLength, x, xLength, z);
    if (z == null || z.length < xLength + yLength) z = new int[xLength + yLength];
    else VM.fill(Os.pointer(z), 0, 4 * (xLength + yLength));
    for (int i = xLength - 1; i >= 0; i -= 2) {
      long factor = i > 0 ? pairAt(x, i - 1) : x[0] & 0xffffffffL;
      long carry = addProduct(z, i + 1, y, yLength, factor);
      z[i] = (int) carry;
      if (i > 0) z[i - 1] = (int) (carry >>> 32);
    }
    return z;
  }

  static int[] implSquareToLen(int[] x, int length, int[] z, int zLength) {
    return implMultiplyToLen(x, length, x, length, z);
  }

  static int[] implMontgomerySquare(int[] x, int[] modulus, int length, long inverse, int[] product) {
    return implMontgomeryMultiply(x, x, modulus, length, inverse, product);
  }

  /** The length is even, and the result is in the first half of the array. */
  static int[] implMontgomeryMultiply(int[] x, int[] y, int[] modulus, int length, long inverse, int[] product) {
    int[] sum = implMultiplyToLen(x, length, y, length, product);
    long overflow = 0;
    for (int at = length; at > 0; at -= 2) {
      // This multiple of the modulus clears the two lowest digits that are left.
      long carry = addProduct(sum, at, modulus, length, pairAt(sum, at + length - 2) * inverse);
      long low = (sum[at - 1] & 0xffffffffL) + (carry & 0xffffffffL) + overflow;
      long high = (sum[at - 2] & 0xffffffffL) + (carry >>> 32) + (low >>> 32);
      sum[at - 1] = (int) low;
      sum[at - 2] = (int) high;
      overflow = high >>> 32;
    }
    while (overflow > 0 || intArrayCmpToLen(sum, modulus, length) >= 0) overflow += subN(sum, modulus, length);
    return sum;
  }

  static long pairAt(int[] digits, int at) {
    return (long) digits[at] << 32 | digits[at + 1] & 0xffffffffL;
  }

  /** Adds `y * factor` to as many digits of `sum`, from `start` on, and returns the two digits that are carried out. */
  static long addProduct(int[] sum, int start, int[] y, int length, long factor) {
    if ((start | length | sum.length - start - length | y.length - length) < 0)
      throw new ArrayIndexOutOfBoundsException();
    long lowFactor = factor & 0xffffffffL;
    long highFactor = factor >>> 32;
    long lowCarry = 0;
    long highCarry = 0;
    int first = Os.pointer(y);
    int distance = Os.pointer(sum) + 4 * start - first;
    for (int at = first + 4 * length; at != first; ) {
      at -= 4;
      long digit = VM.getInt(at) & 0xffffffffL;
      long low = digit * lowFactor + (VM.getInt(at + distance) & 0xffffffffL) + lowCarry;
      VM.putInt(at + distance, (int) low);
      long high = digit * highFactor + highCarry + (low >>> 32);
      lowCarry = high & 0xffffffffL;
      highCarry = high >>> 32;
    }
    return highCarry << 32 | lowCarry;
  }
}
