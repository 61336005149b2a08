// An idempotent producer of sarama writes 500 records per second. Faults may let some fail, but never for a wrong sequence number.
//
// Usage: known-bug BOOTSTRAP SECONDS. The exit code is 1 if a broker has refused a sequence number.
package main

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

func must[T any](value T, err error) T {
	if err != nil {
		fmt.Println(err)
		os.Exit(2)
	}
	return value
}

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Net.ReadTimeout = 300 * time.Millisecond
	config.Metadata.Retry.Max = 0
	config.Producer.Retry.Max = 1
	config.Producer.Retry.Backoff = 20 * time.Millisecond
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	producer := must(sarama.NewAsyncProducer(strings.Split(os.Args[1], ","), config))

	sent := must(strconv.Atoi(os.Args[2])) * 500
	go func() {
		for number := range sent {
			producer.Input() <- &sarama.ProducerMessage{Topic: "orders", Value: sarama.StringEncoder(fmt.Sprint(number))}
			time.Sleep(2 * time.Millisecond)
		}
	}()
	failed, misnumbered := 0, 0
	for range sent {
		select {
		case <-producer.Successes():
		case failure := <-producer.Errors():
			failed++
			if errors.Is(failure, sarama.ErrOutOfOrderSequenceNumber) {
				misnumbered++
			}
		}
	}
	fmt.Printf("%d sent, %d failed, %d of them with OUT_OF_ORDER_SEQUENCE_NUMBER\n", sent, failed, misnumbered)
	if misnumbered > 0 {
		os.Exit(1)
	}
}
