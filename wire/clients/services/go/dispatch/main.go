// Dispatch writes a shipment for each order at least once, with sarama.
//
// With the mistake group-per-instance, the group ID has a random suffix, like the name of a pod. A restarted process finds no committed
// offsets, so it ships all orders in the topic again.
package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

type dispatcher struct {
	producer sarama.SyncProducer
}

func (dispatcher) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (dispatcher) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (d dispatcher) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for {
		select {
		case <-session.Context().Done():
			return nil
		case order, open := <-claim.Messages():
			if !open {
				return nil
			}
			shipment := sarama.StringEncoder(fmt.Sprintf(`{"order":%q,"carrier":"post"}`, order.Value))
			if _, _, err := d.producer.SendMessage(&sarama.ProducerMessage{Topic: "shipments", Value: shipment}); err != nil {
				// Returning ends the session. The order is not marked, so the next session reads it again.
				return err
			}
			session.MarkMessage(order, "")
		}
	}
}

// runSession creates the clients, and ships orders until a rebalance or an error.
func runSession(brokers []string, groupID string) error {
	config := sarama.NewConfig()
	config.ClientID = "dispatch"
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Retry.Max = 200
	config.Producer.Retry.Backoff = 250 * time.Millisecond
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Group.Session.Timeout = 8 * time.Second
	config.Consumer.Group.Heartbeat.Interval = 2 * time.Second

	producer, err := sarama.NewSyncProducer(brokers, config)
	if err != nil {
		return err
	}
	defer producer.Close()
	group, err := sarama.NewConsumerGroup(brokers, groupID, config)
	if err != nil {
		return err
	}
	defer group.Close()
	return group.Consume(context.Background(), []string{"orders"}, dispatcher{producer})
}

func main() {
	if len(os.Args) != 2 || (os.Args[1] != "none" && os.Args[1] != "group-per-instance") {
		fmt.Fprintln(os.Stderr, "usage: go-dispatch none|group-per-instance")
		os.Exit(2)
	}
	sarama.Logger = log.Default()
	groupID := "dispatch"
	if os.Args[1] == "group-per-instance" {
		groupID += "-" + rand.Text()[:5]
	}
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	for {
		if err := runSession(brokers, groupID); err != nil {
			log.Printf("restarting the clients: %v", err)
		}
		time.Sleep(500 * time.Millisecond)
	}
}
