// Compiled with each of the other programs.
package main

var seed uint64 = 88172645463325252

func random(below int) int {
	seed ^= seed << 13
	seed ^= seed >> 7
	seed ^= seed << 17
	return int((seed >> 32) * uint64(below) >> 32)
}

func numbers(count, below int) []int {
	result := make([]int, count)
	for i := range result {
		result[i] = random(below)
	}
	return result
}

func letters(count, kinds int) []byte {
	result := make([]byte, count)
	for i := range result {
		result[i] = 'a' + byte(random(kinds))
	}
	return result
}
