// Payments writes paid orders to the topic orders with franz-go, and prints those that it confirms to a customer.
//
// With the mistake confirms-on-enqueue, it confirms an order as soon as Produce returns, because the client retries without a limit.
// The order is then only in the client's buffer, so a crash loses it.
package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	if len(os.Args) != 2 || (os.Args[1] != "none" && os.Args[1] != "confirms-on-enqueue") {
		fmt.Fprintln(os.Stderr, "usage: go-payments none|confirms-on-enqueue")
		os.Exit(2)
	}
	confirmsOnEnqueue := os.Args[1] == "confirms-on-enqueue"

	// The defaults are acks=all, idempotence and unlimited retries.
	client, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.ClientID("payments"),
		kgo.DefaultProduceTopic("orders"),
		kgo.AllowAutoTopicCreation(),
		kgo.UnknownTopicRetries(-1),
		kgo.MetadataMinAge(time.Second),
		kgo.ProducerLinger(200*time.Millisecond),
		// The default is Snappy, which kafkajs cannot read.
		kgo.ProducerBatchCompression(kgo.NoCompression()),
	)
	if err != nil {
		log.Fatal(err)
	}

	instance := rand.Text()
	number := 0
	for range time.Tick(25 * time.Millisecond) {
		number++
		order := fmt.Sprintf("order-%s-%d", instance, number)
		client.Produce(context.Background(), kgo.StringRecord(order), func(_ *kgo.Record, err error) {
			if err != nil {
				log.Printf("%s has failed: %v", order, err)
			} else if !confirmsOnEnqueue {
				fmt.Println(order)
			}
		})
		if confirmsOnEnqueue {
			fmt.Println(order)
		}
	}
}
