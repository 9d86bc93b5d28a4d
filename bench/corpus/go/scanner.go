// bufio.Scanner and strconv.
package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"strconv"
)

func main() {
	text, _ := io.ReadAll(os.Stdin)
	sum := 0
	for range 6 {
		words := bufio.NewScanner(bytes.NewReader(text))
		words.Split(bufio.ScanWords)
		for words.Scan() {
			x, _ := strconv.Atoi(words.Text())
			sum += x
		}
	}
	fmt.Println(sum)
}
